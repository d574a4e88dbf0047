/** The JUnit extension for users' tests. It depends only on Java 17 and JUnit, and runs the command line. */
@NullMarked
package dev.stationmaster.junit;

import org.jspecify.annotations.NullMarked;
