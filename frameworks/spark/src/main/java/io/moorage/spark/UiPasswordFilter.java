package io.moorage.spark;

import io.moorage.driver.SparkUiPassword;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The {@link SparkUiPassword} for the servlet API of Spark 4. It is public only because Spark creates it by name. */
public final class UiPasswordFilter implements Filter {
    private @Nullable String password;

    public UiPasswordFilter() {}

    @Override
    public void init(FilterConfig config) {
        password = config.getInitParameter(SparkUiPassword.PARAMETER);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (SparkUiPassword.accepts(password, ((HttpServletRequest) request).getHeader("Authorization"))) {
            chain.doFilter(request, response);
        } else {
            HttpServletResponse http = (HttpServletResponse) response;
            http.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            http.setHeader("WWW-Authenticate", SparkUiPassword.CHALLENGE);
            http.setContentType("text/plain");
            http.getWriter().println(SparkUiPassword.ADVICE);
        }
    }
}
