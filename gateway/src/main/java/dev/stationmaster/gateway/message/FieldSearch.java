package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.filter.Candidate;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.engine.message.MessageTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A search through fields that only a schema can read. Brokers have the version in force alone, so messages are
/// fetched and looked through here, a piece at a time.
record FieldSearch(PartitionReader partition, FieldReader fields, MessageFilter filter) {
    private static final int PIECE_BYTES = 256 * 1024;

    record Read(StoredMessage message, FieldReader reader) implements Candidate {
        @Override
        public byte[] payload() {
            return reader.searchedText(message);
        }

        @Override
        public byte[] fields() {
            return reader.searchedFields(message);
        }

        @Override
        public long sequence() {
            return message.sequence();
        }

        @Override
        public String subject() {
            return message.stored().subject();
        }

        @Override
        public Optional<String> topic() {
            return MessageTopics.ofSubject(subject());
        }

        @Override
        public long storedNanos() {
            return message.stored().storedNanos();
        }

        @Override
        public long size() {
            return message.size();
        }

        @Override
        public void forEachHeader(BiConsumer<String, String> action) {
            message.stored().headers().forEach(header -> action.accept(header.name(), header.value()));
        }

        @Override
        public List<String> header(String name) {
            return message.stored().headers().stream()
                    .filter(header -> header.name().equalsIgnoreCase(name))
                    .map(BrowsePage.Header::value)
                    .toList();
        }
    }

    /// As a broker answers a search, but with all that one piece has, and whole.
    BrowsePage read(BrowseRequest request) {
        BrowsePage piece = partition.read(new BrowseRequest(
                request.direction(),
                request.start(),
                request.at(),
                BrowseRequest.MESSAGES_MAX,
                Math.min(PIECE_BYTES, request.bytesMax()),
                Integer.MAX_VALUE));
        List<BrowsePage.Message> found = new ArrayList<>();
        List<Integer> lookedAt = new ArrayList<>();
        int looked = 0;
        long compressedNanos = 0;
        for (BrowsePage.Message stored : piece.messages()) {
            looked++;
            StoredMessage message = new StoredMessage(partition.number(), stored);
            if (filter.matches(new Read(message, fields))) {
                found.add(stored);
                lookedAt.add(looked);
            } else if (Candidate.isCompressed(stored.payload())) {
                compressedNanos = Math.max(compressedNanos, stored.storedNanos());
            }
        }
        return new BrowsePage(
                        piece.result(),
                        found,
                        piece.next(),
                        piece.more(),
                        piece.damaged(),
                        new BrowsePage.Looked(lookedAt, looked, piece.looked().lastNanos()),
                        piece.last())
                .toBuilder().compressedNanos(compressedNanos).build();
    }
}
