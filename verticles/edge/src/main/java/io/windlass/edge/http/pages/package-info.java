/**
 * Pages other than endpoints: health, metrics, the console, the manual, operator actions, and the
 * pages that features declare.
 */
package io.windlass.edge.http.pages;
