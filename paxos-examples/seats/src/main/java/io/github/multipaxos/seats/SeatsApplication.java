package io.github.multipaxos.seats;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One instance. The starter makes a member and a client from {@link Seats}. */
@SpringBootApplication
public class SeatsApplication {

  public static void main(String[] args) {
    SpringApplication.run(SeatsApplication.class, args);
  }
}
