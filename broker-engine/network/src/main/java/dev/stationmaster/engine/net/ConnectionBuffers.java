package dev.stationmaster.engine.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/// The buffer pool of client connections.
///
/// With a heap of at most 512 MB, Netty's default allocator pools only buffers of up to about 16 KB. Each larger socket
/// read or write would allocate, zero and free direct memory.
final class ConnectionBuffers {
    private static final int PAGE_BYTES = 8 * 1024;

    /// Chunks of 2^7 pages, or 1 MB. An idle node keeps one for each arena.
    private static final int CHUNK_ORDER = 7;

    static final ByteBufAllocator ALLOCATOR = new PooledByteBufAllocator(
            /* preferDirect= */ true,
            /* nHeapArena= */ EventLoops.THREADS,
            /* nDirectArena= */ EventLoops.THREADS,
            PAGE_BYTES,
            CHUNK_ORDER,
            PooledByteBufAllocator.defaultSmallCacheSize(),
            PooledByteBufAllocator.defaultNormalCacheSize(),
            /* useCacheForAllThreads= */ false);

    private ConnectionBuffers() {}
}
