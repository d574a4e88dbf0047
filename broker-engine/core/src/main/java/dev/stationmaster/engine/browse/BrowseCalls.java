package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowsePage.Result;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.partition.Prefetcher;
import dev.stationmaster.engine.partition.ReadPendingException;
import dev.stationmaster.engine.partition.RepairWait;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Answers requests for pages of messages at the leader of their group. Whoever asks has checked the right to serve: a
/// page holds at least what was committed when it was asked for, however many turns it takes. Confined to the group
/// loop.
public final class BrowseCalls {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int AT_ONCE_MAX = 32;

    private final GroupScope group;
    private final Partitions streams;
    private final Prefetcher prefetcher;
    private final Router router;
    private final DispositionLookup dispositions;
    private final MessageTaps taps;
    private int underWay;

    private record Call(Message message, BrowseRequest request, PageSource source) {}

    public BrowseCalls(
            GroupScope group,
            Partitions streams,
            Prefetcher prefetcher,
            Router router,
            DispositionLookup dispositions) {
        this.dispositions = dispositions;
        this.prefetcher = prefetcher;
        this.group = group;
        this.streams = streams;
        this.router = router;
        this.taps = new MessageTaps(group);
    }

    /// @param message on [BrowseRequest#SUBJECTS] with the stream's name behind
    public void handle(Message message) {
        if (underWay >= AT_ONCE_MAX) {
            answer(router, message, BrowsePage.without(Result.BUSY));
            return;
        }
        try {
            BrowseRequest request = JSON.readValue(message.payload(), BrowseRequest.class);
            Call call = new Call(message, request, new PageSource(group, prefetcher, request.direction()));
            if (request.where().isEmpty()) {
                underWay++;
                turn(call, new PageRead(request), true);
            } else {
                SearchRead search = new SearchRead(request, dispositions);
                underWay++;
                search(call, search, true);
            }
        } catch (JacksonException | FilterSyntaxException _) {
            answer(router, message, BrowsePage.without(Result.INVALID));
        }
    }

    private void turn(Call call, PageRead read, boolean waits) {
        PartitionView stream = stream(call.message());
        try {
            if (stream == null) {
                end(call, BrowsePage.without(Result.UNKNOWN_STREAM));
            } else if (read.turn(call.source().readerOf(stream), taps.of(stream, call.request()), waits)) {
                end(call, read.page());
            } else {
                group.execute(() -> turn(call, read, waits));
            }
        } catch (ReadPendingException _) {
            awaitRead(call, () -> turn(call, read, waits));
        } catch (DamagedRecordException damage) {
            onDamage(call, damage, waits, again -> turn(call, read, again));
        } catch (RuntimeException e) {
            // Who asks is told, whatever went wrong; the loop reports it.
            end(call, BrowsePage.without(Result.FAILED));
            throw e;
        }
    }

    /// Reads a piece here and looks through it elsewhere, so that the group has its loop meanwhile.
    private void search(Call call, SearchRead search, boolean waits) {
        PartitionView stream = stream(call.message());
        if (stream == null) {
            end(call, BrowsePage.without(Result.UNKNOWN_STREAM));
            return;
        }
        try {
            search.turn(call.source().readerOf(stream), taps.of(stream, call.request()), waits);
        } catch (ReadPendingException _) {
            awaitRead(call, () -> search(call, search, waits));
            return;
        } catch (DamagedRecordException damage) {
            onDamage(call, damage, waits, again -> search(call, search, again));
            return;
        } catch (RuntimeException e) {
            end(call, BrowsePage.without(Result.FAILED));
            throw e;
        }
        Thread.ofVirtual().name("search").start(() -> {
            try {
                boolean isComplete = search.sift();
                group.execute(isComplete ? () -> end(call, search.page()) : () -> search(call, search, waits));
            } catch (RuntimeException e) {
                group.execute(() -> {
                    end(call, BrowsePage.without(Result.FAILED));
                    throw e;
                });
            }
        });
    }

    private void awaitRead(Call call, Runnable next) {
        call.source().await(next, () -> end(call, BrowsePage.without(Result.FAILED)));
    }

    /// A page waits once for a repair that does not come; after that it lists such records as damaged.
    private void onDamage(Call call, DamagedRecordException damage, boolean waits, Consumer<Boolean> resume) {
        if (waits) {
            RepairWait.then(group, damage, () -> resume.accept(true), () -> resume.accept(false));
        } else {
            end(call, BrowsePage.without(Result.FAILED));
        }
    }

    private @Nullable PartitionView stream(Message message) {
        return streams.named(message.subject().substring(BrowseRequest.SUBJECTS.length()));
    }

    /// A page may be megabytes: it is written off the loop.
    private void end(Call call, BrowsePage page) {
        call.source().close();
        underWay--;
        Thread.ofVirtual().name("browse").start(() -> answer(router, call.message(), page));
    }

    /// Sends a page to who asked for it. Thread-safe.
    public static void answer(Router router, Message request, BrowsePage page) {
        router.deliver(request.reply(), Message.of(request.reply(), JSON.writeValueAsBytes(page)));
    }
}
