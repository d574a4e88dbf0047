package dev.stationmaster.desktop.link;

import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// The context of an HTTP client that makes no TLS connection. Without one, the JDK's client initializes the default
/// context with all cipher suites and CA certificates, which takes longer than a command's requests.
final class DisabledTlsContext extends SSLContext {
    DisabledTlsContext() {
        super(new Unsupported(), null, "none");
    }

    private static final class Unsupported extends SSLContextSpi {
        @Override
        protected SSLParameters engineGetDefaultSSLParameters() {
            return new SSLParameters();
        }

        @Override
        protected SSLParameters engineGetSupportedSSLParameters() {
            return new SSLParameters();
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw disabled();
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            throw disabled();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            throw disabled();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            throw disabled();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            throw disabled();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            throw disabled();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            throw disabled();
        }

        private static UnsupportedOperationException disabled() {
            return new UnsupportedOperationException("TLS is disabled in a client for an http:// address");
        }
    }
}
