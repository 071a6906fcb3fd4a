package io.github.multipaxos.host;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs several replicated state machines in one process, with one id, member list, port,
 * certificate and data directory, on shared pools of threads. Thread-safe.
 *
 * <pre>{@code
 * PaxosHost host = PaxosHost.builder().cluster("shop").self(1).members(members).data(dir).start();
 * var seats = Endpoint.start(SEATS, new Seats(), host.main());
 * Coordination locks = Coordination.start(host.group("coordination"));
 * }</pre>
 *
 * <p>Each <em>group</em> is a cluster of its own, whose member in this process is a {@link
 * PaxosNode}. All hosts start the same groups. A group that fails leaves the others running.
 *
 * <h2>Names and directories</h2>
 *
 * <p>If the host's cluster is {@code bank}, so is the main group's, which uses the data directory
 * itself. Any other group has the cluster name {@code bank.NAME}, and the directory {@code
 * groups/NAME}. Do not put secrets into the name of a group, because names are visible on the
 * network even with TLS. You cannot compare the slots or the fencing tokens of different groups.
 *
 * <p>A replica normally has the id of its host. But a group never reuses an id, so the replacement
 * of a lost replica gets a higher <em>generation</em>: on host 3, generation 1 has the id 10003.
 * The group's leader chooses that id.
 *
 * <p>The setting {@code groups.NAME.data} gives a group another directory, but moves no files. If
 * the group already has data, stop the host, and move the directory {@code groups/NAME} to the new
 * place yourself. Otherwise the group refuses to start.
 *
 * <h2>Removing a group</h2>
 *
 * <p>These steps delete the data of the group {@code NAME}:
 *
 * <ol>
 *   <li>On every host, including any witnesses, deploy a program that does not start the group.
 *   <li>On every host, delete {@code groups/NAME} in the data directory. If you have set {@code
 *       groups.NAME.data}, delete the directory that this setting names instead.
 *   <li>Then, on every host, delete the files {@code NAME.group}, {@code NAME.elsewhere} and {@code
 *       NAME.anew} from the folder {@code host} in the data directory. The host uses these files to
 *       remember that it has run the group. Some of them may not exist.
 * </ol>
 *
 * <p>Do not skip a host. As long as one host of a fleet has the group's directory, the fleet
 * expects every new host to run the group.
 *
 * <h2>Failures</h2>
 *
 * <ul>
 *   <li>A group that has stopped starts again when you restart the host. An {@code
 *       OutOfMemoryError} in one group stops all groups of the host.
 *   <li>A group that hangs or is overloaded can delay the others through the threads that they
 *       share, such as those for typed queries. If its protocol thread is blocked for 30 s, the
 *       probes {@code /live} and {@code /ready} fail for the whole host.
 *   <li>If the directory of one group is missing, that group refuses to start. A fleet repairs this
 *       by itself. Without a fleet, the error names a setting such as {@code
 *       groups.savings.lost=3}, with which the group fetches its state from the other hosts. Wait
 *       until the group is ready on this host before you restart any other host, because until then
 *       this host does not count towards the group's majority.
 * </ul>
 *
 * <h2>Leaders</h2>
 *
 * <p>The hosts {@linkplain Builder#spreadLeaders spread} the leaders of their groups evenly among
 * themselves. To choose the leaders yourself with {@code paxos transfer}, set {@code
 * spread-leaders=false} on all hosts, or for one group only. Even then, every group replaces a slow
 * or distant leader. To keep a distant host as the leader, give it a higher priority than the
 * nearer hosts.
 *
 * <h2>Many groups</h2>
 *
 * <p>Each group syncs its own log, and takes about 14 file descriptors on each host, in a cluster
 * of three hosts. With more than 256 groups, raise {@code heartbeat} and {@code election-timeout}.
 * A group with an open owning session writes to its log even when it is idle. Start many groups
 * with {@link #startGroups}. If that call fails, the groups keep their directories, and you may
 * repeat it.
 *
 * <h2>From lone nodes to hosts</h2>
 *
 * <p>To convert nodes without a host, restart one member after the other as the {@link #main} group
 * of a host, and keep its settings. This works only if all ids are below 10,000. A lone {@code
 * Endpoint} names the cluster after its service by default. A host does not, so set {@code cluster}
 * to the name that the cluster already has.
 *
 * <p>Another rolling restart takes you back to lone nodes. Only the main group then runs, and the
 * files of the other groups stay untouched. If you plan to return to hosts later, do not add or
 * remove members meanwhile.
 *
 * <h2>Fleets</h2>
 *
 * <p>Hosts with the settings {@code fleet.*} manage their members by themselves. A host starts only
 * if its data directory contains data or the file {@code .volume}. Without this check, a host whose
 * volume you forgot to mount would act as if its disk were lost. A host whose volume is lost joins
 * with a new generation, and sets outdated data aside in the subdirectory {@code .retired}.
 *
 * <p>Before the hosts found a cluster, all of them must answer and report an empty volume, and an
 * operator must create the file {@code new-cluster} in the data directory of one of them. The check
 * of the volumes has two limits:
 *
 * <ul>
 *   <li>If a volume has failed to mount, but the mount point itself contains {@code .volume}, the
 *       host reports an empty volume.
 *   <li>The check covers only the hosts within the size. With a size of 3, data on the fourth host
 *       can go unnoticed.
 * </ul>
 *
 * <p>A fleet does not shrink below three members by itself. It stops managing the members of a
 * group that has learners, witnesses or custom quorums. In both cases, you must change the members
 * by hand.
 *
 * <p>A cluster with the setting {@code members} can become a fleet if each member's id is its
 * host's ordinal plus one, or higher by a multiple of 10,000. First replace any member whose id
 * does not fit. Set the new server's {@code id} to its ordinal plus one. In the command, add a
 * multiple of 10,000 that makes this id higher than all earlier ones, as in {@code paxos members
 * --all replace 4 10003 bank-2:7001}.
 *
 * <h2>Two histories</h2>
 *
 * <p>The hosts of a fleet refuse clients while they belong to two clusters of the same name that
 * both have a leader. No data is deleted. But the clocks of both clusters keep running, so timers
 * fire, and sessions expire. If you stop the hosts of one cluster, the other accepts queries and
 * writes again after 25 to 50 seconds, until those hosts return. A host whose fleet size leaves out
 * the other cluster's leader goes on serving. If one cluster has too few running hosts to elect a
 * leader, only its own hosts stay unready. Give them new volumes, unless you need their data.
 */
public interface PaxosHost extends AutoCloseable {

  /** The name of the {@linkplain #main main group}. */
  String MAIN = GroupNames.MAIN;

  /** How many groups a host runs at most, including the main group. */
  int MAX_GROUPS = GroupNames.MAX_GROUPS;

  /** The highest id of a host. */
  int MAX_ID = ReplicaIds.MAX_HOST;

  /** Returns a builder for a host. */
  static Builder builder() {
    return HostHandle.builder();
  }

  /** Returns the host of a replica, whose id is {@code generation * 10,000 + host}. */
  static int hostOf(NodeId replica) {
    return HostHandle.hostOf(replica);
  }

  /**
   * Returns what makes a node this host's replica of the optional main group; see {@link #group}.
   * That group has the cluster name, directory, defaults, threads and messages of a lone node, so
   * an existing cluster becomes the main group by a rolling restart, and can go back.
   */
  Consumer<PaxosNode.Builder<?, ?>> main();

  /**
   * Returns what makes a node this host's replica of a group. It sets the id, cluster, members,
   * configuration, log and transport of the builder, whose {@code start} then starts the replica.
   * Closing the node frees the name.
   *
   * <p>A group that this host has never started is founded by the present voters, once all of them
   * have started it and have said so. A host that has yet to be added joins it instead. Until then
   * its node has no members, its operations wait, and its {@linkplain PaxosNode#details details}
   * say why. The id of a node may change while its log is empty.
   *
   * <p>Without a fleet, {@code start} throws an {@link IOException} if the host has run the group
   * before and its directory is missing, or if the host was restored and no setting {@code new-in}
   * asks for a group that it lacks. The consumer throws an {@link IllegalStateException} if the
   * group runs already, or {@link #MAX_GROUPS} do.
   *
   * <p>A program may start a new group at any time, without a restart of the host. Until the hosts
   * have created it, a backup of all groups fails. If a host is lost before then, replace that
   * host. Without a fleet, a new group copies the membership of the existing groups, including
   * witnesses, learners, votes and priorities. In a fleet, it starts with all hosts as equal
   * voters.
   *
   * <p>Closing a node or a {@code Replica} that was started with the result stops only its own
   * group. To make a host a witness, build each of its groups from {@link PaxosNode#witness}.
   *
   * @param name ASCII letters and digits, and between them dots, dashes or underscores; with the
   *     name of the cluster and a dot at most 64 characters
   * @throws IllegalArgumentException if the name is invalid, or a setting may mean this group as
   *     well as another
   */
  Consumer<PaxosNode.Builder<?, ?>> group(String name);

  /**
   * Starts one of several groups.
   *
   * @param <T> what the application keeps of the group, such as its node
   */
  @FunctionalInterface
  interface Starter<T> {
    /**
     * Starts the group, without waiting until it is ready. Called by several threads at once.
     *
     * @param name the name of the group
     * @param group what {@link PaxosHost#group} returns for that name
     * @return the node, or what was built on it
     * @throws IOException if the group cannot start
     */
    T start(String name, Consumer<PaxosNode.Builder<?, ?>> group) throws IOException;
  }

  /**
   * Starts several {@linkplain #group groups}, eight at a time, so that their waits for the disk
   * overlap. A group that restores a snapshot votes meanwhile, and lets the next one begin. Those
   * that have a directory start first, because new ones take their members from them. An interrupt
   * does not end the call, but {@link #close} does.
   *
   * <p>If a start throws, no further one begins. The call then closes the nodes that it has started
   * and the results that are {@link AutoCloseable}, and throws the first exception.
   *
   * @return the results of the starter, by name
   * @throws IllegalArgumentException as {@link #group} does, before any group starts
   * @throws IllegalStateException if called on a thread of the host
   */
  <T> SortedMap<String, T> startGroups(Collection<String> names, Starter<T> starter)
      throws IOException;

  /** Returns the groups that were started and not closed, by name, including failed ones. */
  SortedMap<String, PaxosNode<?, ?>> groups();

  /**
   * Returns the groups that have a directory on this host, have lost it, or are known to have data
   * on other hosts, but are not among {@link #groups}.
   */
  List<String> unstartedGroups();

  /**
   * Calls the listener for each group that has been started, and for each later one, on the thread
   * that starts it.
   */
  void onGroup(BiConsumer<String, PaxosNode<?, ?>> listener);

  /** Returns the id of this host. */
  int id();

  /** Returns the name of the cluster, which is that of the main group. */
  String cluster();

  /**
   * Returns the size of the fleet, as this host has last read it; empty without the settings {@code
   * fleet.*}.
   */
  OptionalInt fleetSize();

  /**
   * Returns how many ids the running groups of this host have granted, as leaders, to hosts without
   * a directory. Each is a host that was added, or has lost its data.
   */
  long grants();

  /** Returns the data directory of a group. */
  Path directoryOf(String group);

  /**
   * Makes one {@linkplain PaxosNode#changeMembers change of the members} in all groups, four at a
   * time. The ids in the edit are {@linkplain MembershipEdit#byHost those of hosts}. Groups that
   * have the result are skipped, so the call can be repeated, also on another host. A new host must
   * start all groups: the change waits for it. A later call supersedes this one.
   *
   * <p>A group that refuses the edit, has stopped, is {@linkplain #unstartedGroups not started} or
   * has no quorum does not hold up the others. The future then fails and names it: with a {@link
   * RejectedException} if no group was changed, and otherwise with an {@link
   * OutcomeUnknownException}. If a correction of a waiting change fails in a group that has not
   * begun that change, repeat it as an edit of the members which that group still has.
   *
   * <p>Only a member can request the change. If a host requests its own removal, and the change
   * fails in a group other than the main group, the host stays a member of the main group. Repeat
   * the change on a host that remains a member. A new host that still has the data of a removed
   * replica may need a restart, which its {@link #warnings} then ask for.
   *
   * @param change edits the members; called several times for each group
   * @throws IllegalArgumentException if the edit is invalid in every group
   */
  CompletableFuture<Void> changeMembers(Consumer<MembershipEdit> change);

  /**
   * Returns the expected result of {@link #changeMembers} in each group that would change.
   *
   * @throws IllegalArgumentException if the edit is invalid in a group, or a group has stopped
   */
  SortedMap<String, MembershipPreview> previewMembers(Consumer<MembershipEdit> change);

  /**
   * Returns a future that completes when each group started so far has been {@linkplain
   * PaxosNode#whenReady ready} or has stopped. A new group is ready only when all hosts have
   * started it. The future fails with a {@link RejectedException} if the host, its main group or
   * all its groups stop first.
   */
  CompletableFuture<Void> whenReady();

  /**
   * Returns what an operator should correct, as sentences: settings of a group that was never
   * started, groups whose members differ from the others', and what the host waits for. Never
   * blocks.
   */
  List<String> warnings();

  /** Returns false once the host is closing, or has {@linkplain #failure failed}. */
  boolean isRunning();

  /**
   * Returns why the host has stopped all its groups: the process ran out of memory, a peer has
   * shown that the host has lost its data, or a host of a fleet must restart to set a removed
   * replica aside. Empty otherwise.
   */
  Optional<String> failure();

  /**
   * Waits until the host, its main group or all its groups have failed, and returns the reason; or
   * until the host is closed, and returns empty. Except for that of a status port, the threads of a
   * host do not keep the process alive.
   *
   * @throws IllegalStateException if called on one of these threads
   */
  Optional<String> awaitStop() throws InterruptedException;

  /**
   * {@linkplain PaxosNode#close Closes} all groups at once, within one {@link
   * PaxosConfig#closeTimeout}, and then releases the port, the threads and the directory. On a
   * thread of the host, it returns at once. Further calls only wait for the first.
   *
   * <p>Also call it if the start of a group throws, because an open status port keeps the process
   * alive.
   */
  @Override
  void close();

  /**
   * Configures and starts a host. {@code data} is required, and so are {@code self} and {@code
   * members}, or {@code joinsAs}. The settings {@code fleet.address}, {@code fleet.self} and {@code
   * fleet.size} or {@code fleet.size-file} take the place of those: hosts that all have the same
   * settings then found their cluster once, replace lost replicas and follow the size. So does the
   * setting {@link PaxosNode.Builder#development development}, which holds for all groups.
   */
  interface Builder {

    /** Sets the name of the cluster; the default is {@code default}. */
    Builder cluster(String name);

    /** Sets the id of this host, 1 to {@link PaxosHost#MAX_ID}. */
    Builder self(int id);

    /** Sets the hosts that found the cluster, as {@code 1=host:port,2=host:port,…}. */
    Builder members(String members);

    /** Sets the hosts that found the cluster. */
    Builder members(Members members);

    /** Makes the host join an existing cluster, like {@link PaxosNode.Builder#joinsAs}. */
    Builder joinsAs(int id, String address);

    /** Makes the host join an existing cluster, like {@link PaxosNode.Builder#joins}. */
    Builder joins();

    /**
     * Makes {@link #start} fail if the data directory has no group, like {@link
     * PaxosNode.Builder#existing}. Use it after the first start. Groups can still be added.
     */
    Builder existing();

    /** Sets the data directory. It holds the main group, and the others in {@code groups/NAME}. */
    Builder data(Path directory);

    /**
     * Sets the configuration of the main group. The other groups take the values that differ from
     * {@link PaxosConfig#defaults}, and otherwise have slower timers and shorter queues. The limits
     * of pending operations hold for all of those together.
     */
    Builder config(PaxosConfig config);

    /** Sets the options of the logs. By default, groups other than main have segments of 4 MiB. */
    Builder log(FileLogOptions options);

    /** Sets the options of the port and the connections, including TLS. */
    Builder transport(NettyOptions options);

    /**
     * Sets whether this host hands over leaderships while it leads at least two groups more than
     * another host; true by default. It never moves the main group, and respects {@linkplain
     * MembershipEdit#priority priorities}.
     */
    Builder spreadLeaders(boolean spreads);

    /**
     * Adds the settings of a node, its log and its transport, and those of single groups under
     * {@code groups.NAME.}. They override the other methods, in whichever order these are called.
     *
     * <p>The groups beside the main one have these defaults. If you set {@code tick}, {@code
     * heartbeat}, {@code election-timeout} or {@code lease-duration}, the host adjusts the
     * remaining durations to fit.
     *
     * <ul>
     *   <li>{@code tick} is 100 ms, {@code heartbeat} 500 ms, and {@code election-timeout} 2 s.
     *       {@code suspect-silence} is therefore off. If you turn it on, the members wait for at
     *       least 1.5 s.
     *   <li>{@code window-bytes} is 2 MiB, and {@code snapshot-bytes} 16 MiB.
     *   <li>{@code inbox-bytes} and {@code apply-queue-bytes} are 512 KiB.
     *   <li>{@code segment-bytes}, {@code max-frame-bytes} and {@code outbound-bytes} are 4 MiB.
     *   <li>{@code max-pending-operations} and {@code max-pending-bytes} keep their usual defaults,
     *       but each applies to all these groups together, and one group may use at most half of
     *       it.
     * </ul>
     *
     * <p>Letter case and separators in {@code NAME} do not matter, so {@code ORDER_BOOK} means the
     * group {@code order-book}. If a host has both {@code order-book} and {@code orderbook}, use
     * the exact names, and call {@link PaxosHost#group} for both before the first start of either.
     * Groups whose names differ only in the kind of separator share their settings, and cannot have
     * {@code data}, {@code cluster} or {@code new-in} of their own.
     *
     * <p>These keys of a group say how it starts on a host that has no directory for it. A fleet
     * accepts only {@code new-in}.
     *
     * <ul>
     *   <li>{@code lost}: the host replaces its lost replica with this id.
     *   <li>{@code new-in}: the group starts empty in the restored cluster of this name.
     *   <li>{@code join}: the host joins a group that the other hosts already run without it.
     *   <li>{@code members}: the group is founded with these hosts, instead of the members of the
     *       existing groups.
     *   <li>{@code existing}: the host refuses to create the group.
     * </ul>
     *
     * <p>With {@code status.listen}, the host serves its status until {@link PaxosHost#close} or
     * {@link PaxosHost#awaitStop} returns, as a {@linkplain PaxosNode.Builder node} does.
     */
    Builder settings(Settings settings);

    /**
     * Locks the data directory and listens on the port. Starts no group. A host of a fleet that has
     * data first asks the others whether it is still a member, for up to three seconds.
     *
     * @throws IOException if the directory is in use, belongs to another host, or is empty although
     *     it should not be, or if the host cannot listen on its address
     * @throws IllegalArgumentException if a setting is missing or invalid
     */
    PaxosHost start() throws IOException;
  }
}
