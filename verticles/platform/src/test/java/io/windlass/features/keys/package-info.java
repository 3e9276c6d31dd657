/** Tests of API keys and the audit trail. */
package io.windlass.features.keys;
