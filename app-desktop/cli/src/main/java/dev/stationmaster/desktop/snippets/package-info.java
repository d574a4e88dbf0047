/// The example clients that the console and the command line fill in with a cluster's addresses. Any thread.
@NullMarked
package dev.stationmaster.desktop.snippets;

import org.jspecify.annotations.NullMarked;
