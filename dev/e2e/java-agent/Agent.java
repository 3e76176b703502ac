import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import java.net.URI;
import java.util.Map;

/**
 * An agent as an application has it, with the official SDK: {@code Agent URL TOOL TEXT}. Prints the
 * names of the tools and what came of a call, first without and then with a session.
 */
final class Agent {

  private Agent() {}

  public static void main(String[] arguments) {
    URI url = URI.create(arguments[0]);
    String tool = arguments[1];
    Map<String, Object> given = Map.of("text", arguments[2]);

    var stateless =
        io.modelcontextprotocol.modern.client.McpClient.sync(
                HttpClientMcpTransport.builder(url).build())
            .build();
    stateless.tools().list().tools().forEach(each -> System.out.println(each.name()));
    System.out.println(stateless.tool(tool).arguments(given).call().structuredContent());

    var transport =
        HttpClientStreamableHttpTransport.builder(url.resolve("/").toString())
            .endpoint(url.getPath())
            .build();
    try (var client = McpClient.sync(transport).build()) {
      client.initialize();
      client.listTools().tools().forEach(each -> System.out.println(each.name()));
      CallToolRequest request = CallToolRequest.builder(tool).arguments(given).build();
      System.out.println(client.callTool(request).structuredContent());
    }
  }
}
