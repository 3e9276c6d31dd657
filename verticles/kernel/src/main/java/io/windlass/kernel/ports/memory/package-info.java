/** The memory pool for the data of all systems, and the rule that refuses its largest holder first. */
package io.windlass.kernel.ports.memory;
