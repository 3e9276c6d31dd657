/** Moves a Prometheus into a node: its files, those of its Alertmanager, and its history. */
package io.windlass.server.imports.prometheus;
