/**
 * The command {@code groups}: many groups in each of three processes. {@code GroupsCommand} starts
 * a {@code Hosts} for each system, whose processes run {@code HostProcess}.
 */
@NullMarked
package io.github.multipaxos.benchmarks.groups;

import org.jspecify.annotations.NullMarked;
