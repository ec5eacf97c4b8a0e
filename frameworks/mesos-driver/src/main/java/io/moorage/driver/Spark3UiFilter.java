package io.moorage.driver;

import java.io.IOException;
import javax.servlet.Filter;
import javax.servlet.FilterChain;
import javax.servlet.FilterConfig;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/** The {@link SparkUiPassword} for the servlet API of Spark 3. It is public only because Spark creates it by name. */
public final class Spark3UiFilter implements Filter {
    private @Nullable String password;

    public Spark3UiFilter() {}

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

    @Override
    public void destroy() {}
}
