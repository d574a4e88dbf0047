/// Users: who there is, who is connected, and changes of them. Runs on the threads of the calls; knows no HTTP.
@NullMarked
package dev.stationmaster.gateway.user;

import org.jspecify.annotations.NullMarked;
