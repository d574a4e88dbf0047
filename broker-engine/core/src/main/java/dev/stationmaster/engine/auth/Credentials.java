package dev.stationmaster.engine.auth;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a client shows at connecting. Absent ones are `""`.
///
/// @param name CONNECT's `name`; SDKs of Memphis say their user in it, after `::`
/// @param address the other end of the socket, whatever a client says of itself
public record Credentials(String user, String password, String token, String name, Proof proof, String address) {
    private static final Pattern SDK_NAME =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}::.*", Pattern.DOTALL);

    /// A key and what was signed with it.
    ///
    /// @param nkey public key of the user
    /// @param jwt the user's claims, signed by an account
    /// @param signature over the nonce
    /// @param nonce what this connection was asked to sign
    public record Proof(String nkey, String jwt, String signature, String nonce) {
        public static final Proof NONE = new Proof("", "", "", "");
    }

    public Credentials(String user, String password, String token, String name) {
        this(user, password, token, name, Proof.NONE);
    }

    public Credentials(String user, String password, String token, String name, Proof proof) {
        this(user, password, token, name, proof, "");
    }

    /// The same, shown over a socket with this other end; null when that is gone.
    public Credentials from(@Nullable SocketAddress peer) {
        String host = peer instanceof InetSocketAddress internet && internet.getAddress() != null
                ? internet.getAddress().getHostAddress()
                : "";
        return new Credentials(user, password, token, name, proof, host);
    }

    /// Whether the client has shown no credentials at all.
    public boolean isEmpty() {
        return Stream.of(user, password, token, proof.nkey(), proof.jwt()).allMatch(String::isEmpty);
    }

    /// Whether the connection is named as the Memphis SDKs name theirs, and the gateway those of its HTTP clients.
    public boolean hasSdkName() {
        return SDK_NAME.matcher(name).matches();
    }

    public static boolean isLoopback(@Nullable SocketAddress peer) {
        return peer instanceof InetSocketAddress internet
                && internet.getAddress() != null
                && internet.getAddress().isLoopbackAddress();
    }

    /// Never shows secrets.
    @Override
    public String toString() {
        return "Credentials[user=" + user + ", name=" + name + "]";
    }
}
