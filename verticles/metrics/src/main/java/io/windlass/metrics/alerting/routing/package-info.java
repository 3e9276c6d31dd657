/** The routes, inhibitions and time intervals of Alertmanager. */
package io.windlass.metrics.alerting.routing;
