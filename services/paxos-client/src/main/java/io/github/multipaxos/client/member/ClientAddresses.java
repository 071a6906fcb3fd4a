package io.github.multipaxos.client.member;

import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The addresses at which clients reach the members, as a list or a template gives them. */
record ClientAddresses(Map<Integer, Address> listed, @Nullable String template) {

  static final ClientAddresses NONE = new ClientAddresses(Map.of(), null);

  private static final String ORDINAL = "{}";

  /** The id of a replica on a host is a multiple of this, plus the id of the host. */
  private static final int HOSTS = 10_000;

  static ClientAddresses parse(String text) {
    if (text.contains(ORDINAL)) {
      ClientAddresses addresses = new ClientAddresses(Map.of(), text.strip());
      if (addresses.of(NodeId.of(1), false) == null) {
        throw new IllegalArgumentException(
            "a template is one address with {} for the ordinal, such as kv-{}.example.com:7101");
      }
      return addresses;
    }
    Map<Integer, Address> listed = new HashMap<>();
    for (Member member : Members.parse(text).all()) {
      listed.put(member.id().value(), Address.parse(member.address()));
    }
    return new ClientAddresses(listed, null);
  }

  /** Returns the address of a member; null if none is given. */
  @Nullable Address of(NodeId member, boolean isHosted) {
    int host = isHosted ? member.value() % HOSTS : member.value();
    if (template == null) {
      return listed.getOrDefault(member.value(), listed.get(host));
    }
    try {
      return Address.parse(template.replace(ORDINAL, String.valueOf(host - 1)));
    } catch (IllegalArgumentException e) {
      return null; // such as a port with one digit too many
    }
  }
}
