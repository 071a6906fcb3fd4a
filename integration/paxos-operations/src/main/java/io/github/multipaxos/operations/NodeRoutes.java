package io.github.multipaxos.operations;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.client.port.RowSource;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.operations.text.MembershipWords;
import io.github.multipaxos.text.parse.Values;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes of a lone node, or of one group of a host. */
final class NodeRoutes implements Routes {

  private final PaxosNode<?, ?> node;
  private final SlotRates rates;
  private final StatusReport report;

  NodeRoutes(PaxosNode<?, ?> node, Optional<Path> data, StatusTables tables) {
    EventHistory history = new EventHistory(InstantSource.system());
    node.addListener(history);
    this.node = node;
    this.rates = new SlotRates(node.details().chosenSlot(), System.nanoTime());
    this.report =
        new StatusReport(history, rates, data.map(DataDirectory::new), tables, Ports.of(node));
  }

  NodeDetails details() {
    return node.details();
  }

  StatusReport report() {
    return report;
  }

  @Override
  public NodeHealth health(Audience audience) {
    return audience.healthOf(details());
  }

  @Override
  public boolean isBlocked() {
    NodeDetails details = details();
    return details.role() != Role.STOPPED && !details.health().isLive();
  }

  @Override
  public Optional<HttpAnswer> read(String path, Exchange exchange, Audience audience) {
    return Optional.ofNullable(
        switch (path) {
          case "/status" -> HttpAnswer.json(report.json(status(exchange), audience));
          case "/status.txt" -> HttpAnswer.text(report.text(status(exchange), audience));
          case "/members" ->
              exchange.wantsJson()
                  ? HttpAnswer.json(StatusReport.membersJson(details()))
                  : HttpAnswer.text(MembersText.of(details()));
          case "/erase" -> ErasureText.progress(details().erasing(), exchange.wantsJson());
          default -> null;
        });
  }

  /** Returns the status, and says in a header whether the node is ready, as the content does. */
  private NodeDetails status(Exchange exchange) {
    NodeDetails status = details();
    String isReady = String.valueOf(status.health().isReady());
    exchange.setHeader(OperationsServer.READY_HEADER, isReady);
    return status;
  }

  @Override
  public CompletableFuture<String> change(String path, List<String> words) {
    return switch (path) {
      case "/members" -> changeMembers(words);
      case "/members/preview" ->
          CompletableFuture.completedFuture(
              MembersText.preview(node.previewMembers(MembershipWords.parse(words))));
      case "/transfer" -> transfer(words);
      case "/snapshot" -> node.snapshot().thenApply(slot -> "took a snapshot of slot " + slot);
      default ->
          throw new IllegalArgumentException(
              "this node is not a host, and has no groups; use /members");
    };
  }

  private CompletableFuture<String> changeMembers(List<String> words) {
    return new AddedMembers(
            MembershipWords.addedBy(words), () -> List.of(node.details()), NodeId::value)
        .whenPresent(() -> node.changeMembers(MembershipWords.parse(words)))
        .thenApply(
            now ->
                "the members are "
                    + now.members().keySet()
                    + ", with "
                    + MembersText.versions(now));
  }

  private CompletableFuture<String> transfer(List<String> words) {
    NodeId named;
    try {
      named =
          NodeId.of(
              (int) Values.number(words.size() == 1 ? words.get(0) : "", 1, Integer.MAX_VALUE));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("name the node that is to lead, for instance 2", e);
    }
    NodeId target = node.group().isPresent() ? voterOn(named) : named;
    return node.transferLeadership(target).thenApply(done -> "node " + target + " leads");
  }

  /** Lets an operator name a host, whose replica has another id once it has been replaced. */
  private NodeId voterOn(NodeId host) {
    return node.details().members().membership().voters().stream()
        .filter(it -> PaxosHost.hostOf(it) == host.value())
        .findFirst()
        .orElse(host);
  }

  @Override
  public CompletableFuture<InputStream> backup() {
    return node.backup();
  }

  @Override
  public CompletableFuture<Erasure> erase(ErasureOptions options) {
    return node.erase(options);
  }

  @Override
  public RowSource rows() {
    return Ports.of(node)
        .rows()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "this member runs no TableMachine in this group, or is a witness; ask another"
                        + " member or group, or read the state with 'paxos backup' and 'paxos export'"));
  }

  @Override
  public Optional<Routes> group(String name) {
    return Optional.empty();
  }

  @Override
  public String whyNoGroup(String name) {
    return "this node is not a host, and has no groups";
  }

  @Override
  public void sample() {
    rates.add(node.details().chosenSlot(), System.nanoTime());
  }

  @Override
  public void close() {}
}
