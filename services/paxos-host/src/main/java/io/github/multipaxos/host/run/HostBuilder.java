package io.github.multipaxos.host.run;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.GroupSettings;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.platform.HostClock;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.host.platform.ThreadedPlatform;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Development;
import io.github.multipaxos.node.handle.StatusPort;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts a {@link HostHandle}. */
public final class HostBuilder implements PaxosHost.Builder {

  private ClusterId cluster = new ClusterId("default");
  private @Nullable NodeId self;
  private @Nullable Members members;
  private @Nullable Path data;
  private boolean isJoining;
  private boolean isExisting;
  private boolean spreadsLeaders = true;
  private PaxosConfig config = PaxosConfig.defaults();
  private FileLogOptions log = FileLogOptions.DEFAULT;
  private NettyOptions transport = NettyOptions.defaults();
  private Settings settings = Settings.of(Map.of());

  HostBuilder() {}

  @Override
  public HostBuilder cluster(String name) {
    this.cluster = new ClusterId(HostHandle.required(name, "cluster(…)"));
    return this;
  }

  @Override
  public HostBuilder self(int id) {
    this.self = NodeId.of(ReplicaIds.requireHost(id));
    return this;
  }

  @Override
  public HostBuilder members(String members) {
    return members(Members.parse(HostHandle.required(members, "members(…)")));
  }

  @Override
  public HostBuilder members(Members members) {
    this.members = members;
    return this;
  }

  @Override
  public HostBuilder joinsAs(int id, String address) {
    self(id);
    return members(
            Members.of(
                List.of(Member.parse(NodeId.of(id), HostHandle.required(address, "an address")))))
        .joins();
  }

  @Override
  public HostBuilder joins() {
    this.isJoining = true;
    return this;
  }

  @Override
  public HostBuilder existing() {
    this.isExisting = true;
    return this;
  }

  @Override
  public HostBuilder data(Path directory) {
    this.data = directory;
    return this;
  }

  @Override
  public HostBuilder config(PaxosConfig config) {
    this.config = HostHandle.required(config, "config(…)");
    return this;
  }

  @Override
  public HostBuilder log(FileLogOptions options) {
    this.log = HostHandle.required(options, "log(…)");
    return this;
  }

  @Override
  public HostBuilder transport(NettyOptions options) {
    this.transport = HostHandle.required(options, "transport(…)");
    return this;
  }

  @Override
  public HostBuilder spreadLeaders(boolean spreads) {
    this.spreadsLeaders = spreads;
    return this;
  }

  @Override
  public HostBuilder settings(Settings settings) {
    this.settings = HostHandle.required(settings, "settings(…)").or(this.settings);
    return this;
  }

  @Override
  public PaxosHost start() throws IOException {
    return start(HostClock.SYSTEM, ThreadedPlatform::new);
  }

  public PaxosHost start(HostClock clock, Platform.Factory platforms) throws IOException {
    HostOptions options;
    if (DevelopmentSettings.isOn(settings)) {
      options = ofDevelopment();
    } else {
      options = settings.has("fleet") ? ofFleet(new Fleet(settings)) : ofListed();
    }
    options.check();
    UnusedSettings.ofMember(
        settings, config.leaseDuration(), AsyncLogger.of("io.github.multipaxos.host")::warn);
    boolean opensStatus = StatusPort.isLeftToMember(settings);
    HostHandle host = new HostHandle(options, clock, platforms);
    if (opensStatus) {
      try {
        host.closeStatus = StatusPort.ofHost(host, settings);
      } catch (IOException | RuntimeException e) {
        host.close();
        throw e;
      }
    }
    return host;
  }

  private HostOptions ofDevelopment() {
    DevelopmentSettings.check(settings);
    if (self != null || members != null || isJoining) {
      throw new IllegalArgumentException(
          settings.nameOf(DevelopmentSettings.KEY)
              + " runs one member without peers, and contradicts self(…), members(…) and joins()."
              + " In production, remove that setting; otherwise remove these calls");
    }
    Members alone = Members.of(List.of(Development.MEMBER));
    return options(Development.MEMBER, alone, false, mustExist(false), Optional.empty());
  }

  private boolean mustExist(boolean joins) {
    boolean mayFound = settings.get("bootstrap", Values::bool).orElse(true);
    return settings.get("existing", Values::bool).orElse(isExisting) || !(mayFound || joins);
  }

  private HostOptions ofFleet(Fleet fleet) {
    if (self != null || members != null || isJoining || isExisting) {
      throw new IllegalArgumentException(
          settings.nameOf("fleet.address")
              + " contradicts self(…), members(…), joins() and existing(), because a fleet finds"
              + " its own members; remove these calls");
    }
    Members all = fleet.membersOf(fleet.hosts().stream().map(NodeId::of).toList());
    return options(fleet.self(), all, false, false, Optional.of(fleet));
  }

  private HostOptions ofListed() {
    NodeId id =
        settings
            .get("id", it -> NodeId.of(ReplicaIds.requireHost(Values.integer(it))))
            .orElseGet(
                () -> HostHandle.required(self, "self(…) or the setting " + settings.nameOf("id")));
    Optional<Members> alone =
        settings.get("join-as", it -> Members.of(List.of(Member.parse(id, it))));
    boolean joins = settings.get("join", Values::bool).orElse(isJoining || alone.isPresent());
    if (alone.isPresent()) {
      settings.refuse(
          key -> key.equals("members") || (key.equals("join") && !joins),
          "contradicts " + settings.nameOf("join-as") + "; remove one of them");
    }
    Members all =
        alone
            .or(() -> settings.get("members", Members::parse))
            .orElseGet(
                () ->
                    HostHandle.required(
                        members,
                        "members(…), or the setting "
                            + settings.nameOf("members")
                            + " or "
                            + settings.nameOf("join-as")));
    HostOptions.requireHosts(all);
    return options(
        all.get(id)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "host %s is not among the members %s; to join a running cluster, set %s in place of %s"
                            .formatted(
                                id, all, settings.nameOf("join-as"), settings.nameOf("members")))),
        all,
        joins,
        mustExist(joins),
        Optional.empty());
  }

  private HostOptions options(
      Member host, Members all, boolean joins, boolean exists, Optional<Fleet> fleet) {
    return new HostOptions(
        Development.nameOf(
            settings.get("cluster", ClusterId::new).orElse(cluster),
            DevelopmentSettings.isOn(settings)),
        host,
        all,
        joins,
        exists,
        settings
            .path("data")
            .orElseGet(
                () ->
                    HostHandle.required(data, "data(…) or the setting " + settings.nameOf("data"))),
        config,
        log,
        transport.with(settings),
        spreadsLeaders,
        settings,
        new GroupSettings(settings),
        fleet);
  }
}
