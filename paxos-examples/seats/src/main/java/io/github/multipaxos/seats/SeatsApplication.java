package io.github.multipaxos.seats;

import io.github.multipaxos.client.Service;
import io.github.multipaxos.codec.CborCodec;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** One instance. The starter makes a member and a client from this service and {@link Seats}. */
@SpringBootApplication
public class SeatsApplication {

  public static void main(String[] args) {
    SpringApplication.run(SeatsApplication.class, args);
  }

  @Bean
  Service<Command, Reply, Change> service() {
    return Service.of(
            "seats",
            CborCodec.of(Command.class),
            CborCodec.of(Reply.class),
            CborCodec.of(Change.class))
        .withValidator(Command::check);
  }
}
