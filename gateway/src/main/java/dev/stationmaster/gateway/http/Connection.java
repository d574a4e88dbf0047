package dev.stationmaster.gateway.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One connection: takes its requests one after the other and sees to it that each is answered once.
///
/// ```
///   waits for a head ──judged──► answered from the head alone ──► the rest of the body is thrown away ──┐
///        ▲                └────► admitted: a body comes ──► at work ──► answered ───────────────────────┤
///        └───────────────────────────────────────────────────────────────────────────────────────────────┘
///   from everywhere ──refused, or no more is wanted──► ending: our side is shut, his read on for a moment
/// ```
/// Confined to the event loop; the work runs on a virtual thread ([Worker]) and comes back with `execute`.
/// Reading goes on while a request is at work, for that is how a caller who left is noticed; what he sends
/// ahead waits in `ahead`.
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger log = LoggerFactory.getLogger(Connection.class);
    private static final int FIELDS_MAX = 100;
    private static final int AHEAD_MAX = 4;
    private static final int AHEAD_FIELDS_MAX = 512;
    private static final long DISCARDED_BYTES_MAX = 256 * 1024;
    private static final long MIB = 1024 * 1024;
    private static final int AT_ONCE_BYTES_MAX = 64 * 1024;

    private final Channel channel;
    private final Admission admission;
    private final Limits.Times times;
    private final Site site;
    private final ExecutorService threads;
    private final Worker worker;
    private final Flow flow;
    private final Deadline deadline;
    private final InetAddress address;
    private final Queue<HttpObject> ahead = new ArrayDeque<>();

    private int aheadFields;
    private @Nullable Exchange current;
    /// The answer is out and the rest of the request's body still comes.
    private boolean isDiscarding;
    private long discardedBytes;
    /// Many clients read the response only after sending the whole body. For an authenticated one, a refused body is
    /// discarded until the linger timeout, so that it gets the response instead of a connection reset.
    private boolean drainsBody;
    /// What we sent waits for the caller to read it; until then he gets no further answer.
    private boolean isUnread;
    /// Requests were thrown away, so none after them may be answered.
    private volatile boolean isCut;
    private boolean isEnding;

    /// No byte of the next request has arrived yet.
    private boolean isIdle;

    /// @param threads run the work
    Connection(SocketChannel channel, Admission admission, Site site, Unpacking unpacking, ExecutorService threads) {
        this.channel = channel;
        this.admission = admission;
        this.times = admission.limits().times();
        this.site = site;
        this.threads = threads;
        this.worker = new Worker(admission, site, unpacking);
        this.flow = new Flow(channel, times.reader());
        this.deadline = new Deadline(channel.eventLoop());
        this.address = channel.remoteAddress().getAddress();
    }

    InetAddress address() {
        return address;
    }

    boolean isAtWork() {
        return current != null && current.isStarted;
    }

    void close() {
        channel.close();
    }

    /// Ends an answer that would go on for ever. Others are given time to come to their end.
    void stop() {
        if (current != null && current.isAnswerClaimed()) {
            close();
        }
    }

    /// A handler for the front of the codec, which replaces the idle timeout with the head timeout when a request
    /// begins.
    ChannelHandler headTimer() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                if (isIdle) {
                    isIdle = false;
                    deadline.set(times.head(), Connection.this::close);
                }
                ctx.fireChannelRead(bytes);
            }
        };
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        deadline.set(times.head(), this::close);
        admission.enter(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        admission.leave(this);
        deadline.clear();
        dropAhead();
        if (current != null) {
            current.claimAnswer();
            abandon(current);
        }
        flow.changed();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        flow.changed();
        if (isUnread && channel.isWritable()) {
            goOn();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
        if (isEnding) {
            discard(message);
        } else if (mustWait()) {
            keep(message);
        } else {
            take(message);
        }
        steer();
    }

    /// What comes now belongs to a later request than the one at work.
    private boolean mustWait() {
        return isUnread || !ahead.isEmpty() || (current != null && current.body.isComplete());
    }

    /// Who sends more ahead than we keep gets the answer that he waits for, and must send the rest again.
    private void keep(HttpObject message) {
        if (message instanceof HttpRequest request) {
            aheadFields += 1 + request.headers().size();
        }
        isCut |= aheadFields > AHEAD_FIELDS_MAX;
        if (!isCut) {
            ahead.add(ReferenceCountUtil.retain(message));
        } else if (current == null) {
            close();
        }
    }

    private void dropAhead() {
        ahead.forEach(ReferenceCountUtil::release);
        ahead.clear();
    }

    private void steer() {
        boolean hasRoom = ahead.size() < AHEAD_MAX && (current == null || !current.body.isFull());
        channel.config().setAutoRead(isEnding || (hasRoom && !isUnread));
    }

    private void take(HttpObject message) {
        if (message.decoderResult().isFailure()) {
            refuseMalformed(message);
            return;
        }
        if (message instanceof HttpRequest request) {
            begin(request);
        }
        if (message instanceof HttpContent content && !isEnding) {
            if (current != null) {
                takeBody(current, content);
            } else if (isDiscarding) {
                discard(content);
            }
        }
    }

    private void refuseMalformed(HttpObject message) {
        Throwable cause = message.decoderResult().cause();
        if (cause instanceof TooLongHttpHeaderException) {
            refuse(431, "Request Header Fields Too Large: " + cause.getMessage());
        } else if (cause instanceof TooLongHttpLineException && message instanceof HttpRequest) {
            refuse(414, "URI Too Long: " + cause.getMessage());
        } else {
            refuse(400, "Bad Request: the request is not valid HTTP");
        }
    }

    private void begin(HttpRequest request) {
        isIdle = false;
        if (request.headers().size() > FIELDS_MAX) {
            refuse(
                    431,
                    "Request Header Fields Too Large: " + request.headers().size() + " headers exceed the limit of "
                            + FIELDS_MAX);
            return;
        }
        Head head;
        try {
            Headers headers = HeadEncoding.decode(request.headers().entries());
            head = new Head(
                    request.method().name(),
                    Target.of(request.uri()),
                    headers,
                    Client.of(address, headers, admission.proxies()));
        } catch (Target.MalformedTargetException e) {
            answerEarly(request, site.refusal(400, String.valueOf(e.getMessage())));
            return;
        }
        switch (site.judge(head)) {
            case Verdict.Answered(Response response) -> answerEarly(request, response);
            case Verdict.Admitted admitted -> admit(request, head, admitted);
        }
    }

    /// A short body that nobody wants costs less to read than a new connection.
    private void answerEarly(HttpRequest request, Response response) {
        boolean isShort = !HttpUtil.isTransferEncodingChunked(request)
                && HttpUtil.getContentLength(request, 0L) <= DISCARDED_BYTES_MAX;
        boolean staysOpen = isShort && HttpUtil.isKeepAlive(request) && !HttpUtil.is100ContinueExpected(request);
        ChannelFuture written =
                writeWhole(response, staysOpen, request.method().name().equals("HEAD"));
        if (staysOpen) {
            isDiscarding = true;
            discardedBytes = 0;
            deadline.set(times.linger(), this::close);
        } else {
            end(written);
        }
    }

    private void admit(HttpRequest request, Head head, Verdict.Admitted admitted) {
        if (admitted.caller().isPresent()) {
            admission.trust(this);
        }
        Route route = admitted.route();
        long bytesMax = route.bodyBytesMax() == Route.LIKE_SITE
                ? admission.limits().bodyBytesMax().getAsLong()
                : route.bodyBytesMax();
        long announced = HttpUtil.getContentLength(request, 0L);
        if (announced > bytesMax) {
            BodyException tooLarge = RequestBody.tooLarge("", announced, bytesMax);
            drainsBody = admitted.caller().isPresent();
            refuse(tooLarge.status(), tooLarge.text());
            return;
        }
        if (HttpUtil.is100ContinueExpected(request)) {
            channel.writeAndFlush(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
        current = new Exchange(
                head,
                admitted,
                new RequestBody(admission, announced, bytesMax, route.streamsBody(), () -> onLoop(this::readOn)),
                request.protocolVersion().isKeepAliveDefault(),
                HttpUtil.isKeepAlive(request));
        deadline.set(times.body(), this::close);
    }

    private void takeBody(Exchange exchange, HttpContent content) {
        RequestBody body = exchange.body;
        long mibs = body.total() / MIB;
        try {
            body.offer(content.content());
        } catch (BodyException e) {
            body.fail(e);
            drainsBody = exchange.admitted.caller().isPresent();
            refuse(e.status(), e.text());
            return;
        }
        if (content instanceof LastHttpContent) {
            body.complete();
            deadline.set(times.answer(), () -> giveUp(exchange));
        } else if (body.isFull()) {
            deadline.clear();
        } else if (body.total() / MIB > mibs) {
            deadline.set(times.body(), this::close);
        }
        if (!exchange.isStarted && (body.isComplete() || body.isFull())) {
            start(exchange);
        }
    }

    /// An answer that has begun may take as long as its caller reads.
    private void giveUp(Exchange exchange) {
        if (exchange.claimAnswer()) {
            abandon(exchange);
            finish(writeWhole(site.refusal(504, "The request timed out"), false, exchange.isHead()), false);
        }
    }

    /// The reader of a body has taken some of it.
    private void readOn() {
        if (current != null && !current.body.isComplete()) {
            deadline.set(times.body(), this::close);
        }
        steer();
    }

    /// After the other connections have been read: requests that come together begin together, and wake threads and
    /// brokers once.
    private void start(Exchange exchange) {
        exchange.isStarted = true;
        onLoop(() -> handOver(exchange));
    }

    private void handOver(Exchange exchange) {
        try {
            threads.execute(() -> work(exchange));
        } catch (RejectedExecutionException _) {
            exchange.body.release();
            refuse(503, "The gateway is stopping");
        }
    }

    /// On the virtual thread.
    private void work(Exchange exchange) {
        try {
            Response response = worker.answer(exchange);
            if (response.body() instanceof Response.Body.Bytes(byte[] bytes)
                    && (exchange.isHead() || bytes.length <= AT_ONCE_BYTES_MAX)) {
                onLoop(() -> answer(exchange, response));
            } else if (exchange.claimAnswer()) {
                stream(exchange, response);
            }
        } finally {
            exchange.body.release();
        }
    }

    private void answer(Exchange exchange, Response response) {
        if (exchange.claimAnswer()) {
            boolean staysOpen = staysOpen(exchange);
            finish(writeWhole(response, staysOpen, exchange.isHead()), staysOpen);
        }
    }

    /// A caller who still sends his body would take its rest for the next request.
    private boolean staysOpen(Exchange exchange) {
        return exchange.isKeptAlive && exchange.body.isComplete() && !isCut;
    }

    /// On the virtual thread.
    private void stream(Exchange exchange, Response response) {
        boolean isMeasured = response.body() instanceof Response.Body.Bytes;
        boolean staysOpen = staysOpen(exchange) && (isMeasured || exchange.takesChunks);
        AnswerStream out = new AnswerStream(channel, flow, AnswerHead.begin(response, staysOpen, exchange.takesChunks));
        boolean isWhole = worker.write(exchange, exchange.isHead() ? Response.empty(200) : response, out);
        onLoop(() -> {
            if (isWhole) {
                finish(channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT), staysOpen);
            } else if (out.isBegun()) {
                close();
            } else {
                finish(writeWhole(site.refusal(500, "Server error"), false, false), false);
            }
        });
    }

    private void finish(ChannelFuture written, boolean staysOpen) {
        if (!channel.isActive()) {
            return;
        }
        current = null;
        if (staysOpen && !isCut) {
            goOn();
        } else {
            end(written);
        }
    }

    /// Waits for the next request, or takes the one that is here already.
    private void goOn() {
        awaitNext();
        while (!isEnding && !isUnread && (current == null || !current.body.isComplete()) && !ahead.isEmpty()) {
            HttpObject next = ahead.remove();
            if (next instanceof HttpRequest request) {
                aheadFields -= 1 + request.headers().size();
            }
            try {
                take(next);
            } finally {
                ReferenceCountUtil.release(next);
            }
        }
        steer();
    }

    private void awaitNext() {
        isUnread = !channel.isWritable();
        isIdle = !isUnread;
        deadline.set(isUnread ? times.reader() : times.idle(), this::close);
    }

    /// Answers what will not be read to its end, and ends the connection.
    private void refuse(int status, String text) {
        Exchange exchange = current;
        if (exchange != null) {
            current = null;
            boolean isMine = exchange.claimAnswer();
            abandon(exchange);
            if (!isMine) {
                close();
                return;
            }
        }
        end(writeWhole(worker.refusal(status, text), false, exchange != null && exchange.isHead()));
    }

    /// Nobody waits for its answer any longer.
    private static void abandon(Exchange exchange) {
        exchange.presence.leave();
        exchange.body.fail(new BodyException(400, "The request body is incomplete"));
        if (!exchange.isStarted) {
            exchange.body.release();
        }
    }

    /// Shuts our side once all is written, and reads on for a moment: closing at once would reset a caller who
    /// still sends, and he would never see the answer.
    private void end(ChannelFuture written) {
        isEnding = true;
        isIdle = false;
        discardedBytes = 0;
        dropAhead();
        deadline.set(times.reader(), this::close);
        written.addListener(_ -> {
            if (channel.isActive()) {
                sayGoodbye().addListener(_ -> ((DuplexChannel) channel).shutdownOutput());
                deadline.set(times.linger(), this::close);
            }
        });
        steer();
    }

    /// With TLS the end is said, or the caller takes it for a cut.
    private ChannelFuture sayGoodbye() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? channel.newSucceededFuture() : tls.closeOutbound();
    }

    private void discard(HttpObject message) {
        if (message instanceof HttpContent content) {
            discardedBytes += content.content().readableBytes();
        }
        if (discardedBytes > DISCARDED_BYTES_MAX && !drainsBody) {
            close();
        } else if (message instanceof LastHttpContent && !isEnding) {
            isDiscarding = false;
            awaitNext();
        }
    }

    private ChannelFuture writeWhole(Response response, boolean staysOpen, boolean isHead) {
        if (response.body() instanceof Response.Body.Bytes(byte[] bytes)) {
            return channel.writeAndFlush(AnswerHead.whole(response, bytes, staysOpen, isHead));
        }
        throw new IllegalStateException("an early response (status " + response.status() + ") cannot be streamed");
    }

    private void onLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException _) {
            log.debug("Closed {} because the gateway is stopping", channel);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("Closing {}: {}", channel, cause.toString());
        ctx.close();
    }
}
