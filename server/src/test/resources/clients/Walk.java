import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.WalletApi;

/** Makes each call of calls.json through the generated client, and prints those that fail. */
public class Walk {
    public static void main(String[] arguments) throws Exception {
        ApiClient node = new ApiClient();
        node.updateBaseUri(arguments[0]);
        node.setObjectMapper(node.getObjectMapper().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
        WalletApi wallet = new WalletApi(node);
        ObjectMapper json = node.getObjectMapper();
        for (JsonNode call : json.readTree(new File(arguments[1]))) {
            Method method = Arrays.stream(WalletApi.class.getMethods())
                    .filter(one -> one.getName().equals(call.get("operation").asText()))
                    .findFirst()
                    .orElseThrow();
            Object[] values = Arrays.stream(method.getParameters())
                    .map(one -> {
                        String name = one.getName().replaceAll("[A-Z]", "_$0").toLowerCase();
                        JsonNode value = name.endsWith("_request")
                                ? call.get("body")
                                : call.path("parameters").get(name);
                        return json.convertValue(value, one.getType());
                    })
                    .toArray();
            try {
                method.invoke(wallet, values);
            } catch (InvocationTargetException failure) {
                System.out.println(method.getName() + " " + failure.getCause());
            }
        }
    }
}
