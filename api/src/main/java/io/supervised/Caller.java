package io.supervised;

import java.util.Optional;

/**
 * The node that made a call. The node reports its own identity, because cluster members trust each
 * other.
 *
 * @param node the calling node
 * @param certificate the first name in the certificate with which the node authenticated; empty for
 *     local calls and unencrypted connections. With {@code supervised.transport.secret}, the node
 *     chooses this name itself.
 */
public record Caller(ClusterNode node, Optional<String> certificate) {}
