/// Users: what each may do, who is connected, and new users, roles and passwords.
@NullMarked
package dev.stationmaster.desktop.feature.users;

import org.jspecify.annotations.NullMarked;
