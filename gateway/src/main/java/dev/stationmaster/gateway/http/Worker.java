package dev.stationmaster.gateway.http;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a request that runs on its virtual thread: reads the body, has the site answer, writes a long
/// answer. Thread-safe.
final class Worker {
    private static final Logger log = LoggerFactory.getLogger(Worker.class);
    private static final byte[] NONE = {};
    private static final long RETRY_SECONDS = 1;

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
            RequestMemory.Reservation memory = admission.memory().reserve(body);
            try {
                return handle(exchange, body);
            } finally {
                memory.release();
            }
        } catch (BodyException e) {
            return refusal(e.status(), e.text());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return refusal(503, "The gateway is stopping");
        } catch (Throwable e) {
            return failed(exchange, e);
        }
    }

    private Response handle(Exchange exchange, byte[] body) {
        Route.Access access = exchange.admitted.route().access();
        if (!admission.tryStart(exchange.head, access)) {
            return refusal(503, "Too many concurrent requests; try again later");
        }
        try {
            if (exchange.presence.isGone()) {
                return refusal(503, "The caller disconnected while the request was queued");
            }
            return site.answer(new Request(exchange.head, exchange.admitted, body, exchange.body, exchange.presence));
        } finally {
            admission.finish(exchange.head, access);
        }
    }

    /// The site's refusal, with `Retry-After` if the request may succeed later.
    Response refusal(int status, String text) {
        return site.refusal(status, text).retryAfter(status == 503 ? RETRY_SECONDS : 0);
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
