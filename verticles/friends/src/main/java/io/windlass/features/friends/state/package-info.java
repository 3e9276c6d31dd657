/** The rows of users and friendships, and the graph of who sees whom. */
package io.windlass.features.friends.state;
