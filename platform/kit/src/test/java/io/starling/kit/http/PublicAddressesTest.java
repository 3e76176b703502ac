package io.starling.kit.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.model.Cidr;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PublicAddressesTest {
  private final PublicAddresses none = new PublicAddresses(List.of());
  private final PublicAddresses some =
      new PublicAddresses(List.of(Cidr.parse("10.1.0.0/16"), Cidr.parse("::1/128")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.0.0.0",
        "10.0.0.1",
        "100.64.0.1",
        "127.0.0.1",
        "127.1.2.3",
        "169.254.169.254",
        "172.31.255.255",
        "192.168.1.1",
        "224.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "::127.0.0.1",
        "::ffff:127.0.0.1",
        "::ffff:10.0.0.1",
        "64:ff9b::7f00:1",
        "2002:7f00:1::",
        "fd00::1",
        "fe80::1",
        "fec0::1",
        "ff02::1"
      })
  void whatOnlyThisNetworkReachesIsNotPublic(String address) throws UnknownHostException {
    assertThat(none).rejects(InetAddress.getByName(address));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1.1.1", "172.32.0.1", "192.169.0.1", "2606:4700::1111"})
  void allOthersArePublic(String address) throws UnknownHostException {
    assertThat(none).accepts(InetAddress.getByName(address));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.1.2.3", "::1", "1.1.1.1"})
  void networksCanBeAllowedBesides(String address) throws UnknownHostException {
    assertThat(some).accepts(InetAddress.getByName(address));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.2.0.1", "127.0.0.1"})
  void allowedNetworksOpenNoOther(String address) throws UnknownHostException {
    assertThat(some).rejects(InetAddress.getByName(address));
  }
}
