/**
 * Reads input as people type and save it: {@link io.github.multipaxos.text.parse.Values values}
 * such as durations and sizes, {@link io.github.multipaxos.text.parse.TextFile text files}, {@link
 * io.github.multipaxos.text.Secret passwords}, and the {@link io.github.multipaxos.text.Settings
 * settings} of a node. Member lists are parsed by {@link io.github.multipaxos.model.Members#parse}.
 */
@NullMarked
package io.github.multipaxos.text;

import org.jspecify.annotations.NullMarked;
