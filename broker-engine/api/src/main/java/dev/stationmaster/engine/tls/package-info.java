/// Mutual TLS between the nodes of a cluster, shared by Raft and the link. Entry: [PeerTls].
@org.jspecify.annotations.NullMarked
package dev.stationmaster.engine.tls;
