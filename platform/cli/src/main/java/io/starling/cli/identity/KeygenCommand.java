package io.starling.cli.identity;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.Terminal;
import io.starling.settings.FileTrouble;
import io.starling.store.disk.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code starling keygen}. */
@Command(
    name = "keygen",
    description =
        "Generates a key pair for cryptosign logins. Writes the private key to a new"
            + " file that only you can read, and prints the public key, which you add"
            + " to the user.")
public final class KeygenCommand implements Callable<Integer> {
  /** The raw key is the last 32 bytes of Java's encoding (RFC 8410). */
  private static final int KEY_BYTES = 32;

  private final Terminal terminal;

  @Parameters(paramLabel = "FILE", description = "The file for the private key.")
  private Path file = Path.of("");

  KeygenCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws NoSuchAlgorithmException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    try (OutputStream out =
        Channels.newOutputStream(
            Files.newByteChannel(file, Set.of(CREATE_NEW, WRITE), OwnerOnly.file()))) {
      out.write((hexadecimal(pair.getPrivate().getEncoded()) + "\n").getBytes(US_ASCII));
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure("starling: " + file + " already exists, and was not changed");
    } catch (IOException e) {
      throw new CommandFailure("starling: cannot write " + file + ": " + FileTrouble.reason(e));
    }
    terminal.print(hexadecimal(pair.getPublic().getEncoded()));
    return ExitCode.DONE;
  }

  private static String hexadecimal(byte[] encoded) {
    return HexFormat.of().formatHex(encoded, encoded.length - KEY_BYTES, encoded.length);
  }
}
