package dev.stationmaster.engine.link;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.link.LinkFrame.Lane;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The members of a supervised cluster: each in the slot of its number. They change only when it is scaled.
final class FixedMembers implements Membership {
    private final NodeConfig config;
    private final LinkProof proof;
    private List<NodeConfig.Member> members;
    private final Set<Integer> dialed = new HashSet<>();
    private boolean started;

    FixedMembers(NodeConfig config) {
        this.config = config;
        this.members = config.members();
        this.proof = new LinkProof(config.clusterName(), config.secret());
    }

    @Override
    public void start(Links links, int port) {
        started = true;
        update(links, members);
    }

    @Override
    public void update(Links links, List<NodeConfig.Member> next) {
        members = next;
        if (!started) {
            return;
        }
        for (int node : List.copyOf(dialed)) {
            if (!isMember(node)) {
                dialed.remove(node);
                links.disconnect(node);
            }
        }
        for (NodeConfig.Member member : members) {
            if (member.node() != config.node() && dialed.add(member.node())) {
                links.open(
                        member.node(),
                        new OutgoingLink.Target("node " + member.node(), member.host(), member.linkPort()),
                        lane -> new OfMember(member.node(), lane),
                        lane -> true);
            }
        }
    }

    @Override
    public Admission admit(LinkFrame frame, byte[] challenge, String remoteHost) {
        if (!(frame instanceof LinkFrame.Hello hello)) {
            return Admission.refused("expected an authentication frame, but received "
                    + frame.getClass().getSimpleName());
        }
        byte[] expected = proof.ofDialler(hello.node(), hello.lane(), challenge, hello.nonce());
        if (!isMember(hello.node())
                || hello.node() == config.node()
                || !hello.cluster().equals(config.clusterName())
                || !LinkProof.same(expected, hello.proof())) {
            return Admission.refused("node " + hello.node() + " of cluster " + hello.cluster()
                    + " is not a member of this cluster, or has the wrong cluster secret");
        }
        byte[] own = proof.ofDialled(config.node(), challenge, hello.nonce());
        return Admission.taken(hello.node(), hello.lane(), new LinkFrame.Welcome(config.node(), own));
    }

    private boolean isMember(int node) {
        return members.stream().anyMatch(member -> member.node() == node);
    }

    @Override
    public int node(int slot) {
        return slot;
    }

    @Override
    public int slot(int node) {
        return node;
    }

    private final class OfMember implements Introduction {
        private final int peer;
        private final Lane lane;
        private final byte[] nonce = LinkProof.nonce();
        private byte[] challenge = {};

        OfMember(int peer, Lane lane) {
            this.peer = peer;
            this.lane = lane;
        }

        @Override
        public LinkFrame hello(byte[] given) {
            challenge = given;
            byte[] own = proof.ofDialler(config.node(), lane, given, nonce);
            return new LinkFrame.Hello(config.clusterName(), config.node(), lane, nonce, own);
        }

        @Override
        public Optional<String> welcome(LinkFrame answer) {
            if (answer instanceof LinkFrame.Welcome(int node, byte[] given)
                    && node == peer
                    && LinkProof.same(proof.ofDialled(node, challenge, nonce), given)) {
                return Optional.empty();
            }
            return Optional.of(
                    answer instanceof LinkFrame.Welcome welcome
                            ? "the peer is node " + welcome.node() + " of a different cluster"
                            : "unexpected frame " + answer.getClass().getSimpleName());
        }
    }
}
