package dev.stationmaster.gateway.http;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a request that runs on its virtual thread: reads the body, has the site answer, writes a long
/// answer. Thread-safe.
final class Worker {
    private static final Logger log = LoggerFactory.getLogger(Worker.class);
    private static final byte[] NONE = {};

    private final Admission admission;
    private final Site site;
    private final Unpacking unpacking;

    Worker(Admission admission, Site site, Unpacking unpacking) {
        this.admission = admission;
        this.site = site;
        this.unpacking = unpacking;
    }

    /// What the site says, or why it was not asked.
    Response answer(Exchange exchange) {
        Route route = exchange.admitted.route();
        try {
            byte[] body = route.streamsBody() ? NONE : whole(exchange);
            if (!admission.tryStart(exchange.head, route.access())) {
                return site.refusal(503, "Too many concurrent requests; try again later");
            }
            try {
                if (exchange.presence.isGone()) {
                    return site.refusal(503, "The caller disconnected while the login was queued");
                }
                return site.answer(
                        new Request(exchange.head, exchange.admitted, body, exchange.body, exchange.presence));
            } finally {
                admission.finish(exchange.head, route.access());
            }
        } catch (BodyException e) {
            return site.refusal(e.status(), e.text());
        } catch (Throwable e) {
            return failed(exchange, e);
        }
    }

    private byte[] whole(Exchange exchange) throws BodyException {
        byte[] body = exchange.body.whole();
        if (body.length == 0) {
            return body;
        }
        String coding = exchange.head.headers().list("Content-Encoding");
        if (coding.isEmpty()) {
            return body;
        }
        boolean isKnown = exchange.admitted.caller().isPresent();
        byte[] unpacked = unpacking.unpack(coding, body, exchange.body.bytesMax(), isKnown);
        exchange.body.hold(unpacked.length);
        return unpacked;
    }

    /// Writes an answer that is too long for one piece.
    ///
    /// @return whether all of it is on its way; else the connection must be cut
    boolean write(Exchange exchange, Response response, AnswerStream out) {
        try {
            switch (response.body()) {
                case Response.Body.Bytes(byte[] bytes) -> out.writeOwned(bytes);
                case Response.Body.Stream(Response.Writer writer) -> writer.write(out);
            }
            out.flush();
            return true;
        } catch (IOException e) {
            log.debug(
                    "{} {}: response aborted: {}",
                    exchange.head.method(),
                    exchange.head.target().path(),
                    e.toString());
        } catch (Throwable e) {
            if (!exchange.presence.isGone()) {
                log.error(
                        "{} {} failed while writing the response",
                        exchange.head.method(),
                        exchange.head.target().path(),
                        e);
            }
        }
        return false;
    }

    private Response failed(Exchange exchange, Throwable failure) {
        log.error("{} {} failed", exchange.head.method(), exchange.head.target().path(), failure);
        return site.refusal(500, "Server error");
    }
}
