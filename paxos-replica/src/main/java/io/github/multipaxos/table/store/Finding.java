package io.github.multipaxos.table.store;

import org.jspecify.annotations.Nullable;

/**
 * A likely mistake of the application, of which the status warns.
 *
 * @param kind stays the same while the numbers in the message change
 * @param cause only for the log, because it may quote the data of users
 */
public record Finding(String kind, String message, @Nullable Throwable cause) {}
