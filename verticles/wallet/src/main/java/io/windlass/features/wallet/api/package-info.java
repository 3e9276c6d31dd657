/** The HTTP endpoints of the wallet, with their results and OpenAPI descriptions. */
package io.windlass.features.wallet.api;
