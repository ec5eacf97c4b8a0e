import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.security.token.Token;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.security.HadoopDelegationTokenProvider;
import scala.Option;

/** A service that issues a token to whoever has a Kerberos ticket, and a job that prints the token of an executor. */
public final class TokenJob implements HadoopDelegationTokenProvider {
    private static final String SERVICE = "ledger";

    public static void main(String[] arguments) {
        try (var context = new JavaSparkContext(new SparkConf())) {
            var owner = context.parallelize(List.of(0), 1).map(ignored -> tokenOwner());
            System.out.println("token of " + owner.first());
        }
    }

    private static String tokenOwner() throws Exception {
        var token = UserGroupInformation.getCurrentUser().getCredentials().getToken(new Text(SERVICE));
        return token == null ? "nobody" : new String(token.getPassword(), StandardCharsets.UTF_8);
    }

    @Override
    public String serviceName() {
        return SERVICE;
    }

    @Override
    public boolean delegationTokensRequired(SparkConf conf, Configuration hadoop) {
        return true;
    }

    @Override
    public Option<Object> obtainDelegationTokens(Configuration hadoop, SparkConf conf, Credentials credentials) {
        try {
            var user = UserGroupInformation.getCurrentUser();
            if (user.hasKerberosCredentials()) {
                var owner = user.getUserName().getBytes(StandardCharsets.UTF_8);
                credentials.addToken(
                        new Text(SERVICE), new Token<>(new byte[0], owner, new Text(SERVICE), new Text(SERVICE)));
            }
            return Option.empty();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
