package io.moorage.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * HTTP Basic authentication for Spark's web UI, with any user name. It is public only because Spark creates it by name.
 *
 * <p>Spark's own JWSFilter needs a header that browsers do not send, and a cookie would also reach the host's other ports.
 */
public final class UiPasswordFilter implements Filter {
    /** Spark redacts properties with this word in its UI and logs. */
    static final String PARAMETER = "password";

    private static final String SCHEME = "Basic ";

    private String password = "";

    public UiPasswordFilter() {}

    @Override
    public void init(FilterConfig config) {
        var configured = config.getInitParameter(PARAMETER);
        password = configured == null ? "" : configured;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (accepts(password, ((HttpServletRequest) request).getHeader("Authorization"))) {
            chain.doFilter(request, response);
        } else {
            var http = (HttpServletResponse) response;
            http.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            http.setHeader("WWW-Authenticate", "Basic realm=\"Spark\", charset=\"UTF-8\"");
            http.setContentType("text/plain");
            http.getWriter().println("Sign in with any user name and the password in the file that the driver logged.");
        }
    }

    static boolean accepts(String password, @Nullable String header) {
        if (password.isEmpty() || header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        try {
            var login = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), UTF_8);
            int colon = login.indexOf(':');
            return colon >= 0
                    && MessageDigest.isEqual(login.substring(colon + 1).getBytes(UTF_8), password.getBytes(UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
