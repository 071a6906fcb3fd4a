package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.StoredName;
import java.nio.ByteBuffer;
import java.util.Currency;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConverterTest {

  private static final Converter<Currency> CURRENCIES =
      Converter.of(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance);

  record Prices(Map<Currency, Long> amounts, Optional<Currency> preferred) {}

  @StoredName("Prices")
  record AsText(Map<String, Long> amounts, Optional<String> preferred) {}

  record Id(UUID id) {}

  @StoredName("Id")
  record IdAsText(String id) {}

  private final Codec<Prices> codec = CborCodec.of(Prices.class, CURRENCIES);

  @Test
  void storesATypeAsTheOneItIsConvertedTo() {
    Currency euro = Currency.getInstance("EUR");
    Prices prices = new Prices(Map.of(euro, 5L), Optional.of(euro));

    byte[] bytes = codec.encode(prices);

    assertThat(bytes)
        .isEqualTo(
            CborCodec.of(AsText.class).encode(new AsText(Map.of("EUR", 5L), Optional.of("EUR"))));
    assertThat(codec.decode(ByteBuffer.wrap(bytes))).isEqualTo(prices);
  }

  /** A type that a later release supports by itself therefore keeps its bytes. */
  @Test
  void takesPrecedenceOverASupportedType() {
    UUID id = new UUID(1, 2);
    Codec<Id> ids =
        CborCodec.of(
            Id.class, Converter.of(UUID.class, String.class, UUID::toString, UUID::fromString));

    assertThat(ids.encode(new Id(id)))
        .isEqualTo(CborCodec.of(IdAsText.class).encode(new IdAsText(id.toString())));
  }

  @Test
  void namesTheFieldWhoseConverterFails() {
    byte[] bytes = CborCodec.of(AsText.class).encode(new AsText(Map.of(), Optional.of("?")));

    assertThatThrownBy(() -> codec.decode(ByteBuffer.wrap(bytes)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Prices.preferred: the converter of Currency fails");
  }

  @Test
  void refusesConvertersThatAreAmbiguousOrCircular() {
    Converter<String> back =
        Converter.of(
            String.class, Currency.class, Currency::getInstance, Currency::getCurrencyCode);

    assertThatThrownBy(() -> CborCodec.of(Prices.class, CURRENCIES, CURRENCIES))
        .hasMessageContaining("java.util.Currency: it has two converters");
    assertThatThrownBy(() -> CborCodec.of(Prices.class, CURRENCIES, back))
        .hasMessageContaining("its converter leads back to it");
  }
}
