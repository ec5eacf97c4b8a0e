package io.moorage.cli.workload.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.workload.importers.DefinitionFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectInitTest {
    @TempDir
    Path home;

    private Path project;
    private String errors = "";

    @BeforeEach
    void createProject() throws IOException {
        project = Files.createDirectory(home.resolve("My_Shop 2.0"));
    }

    @Test
    void shouldBuildADockerfileAndKeepItsData() throws IOException {
        write("Dockerfile", "FROM a\r\nEXPOSE 443 80\r\nVOLUME /var/data/ /srv/data\r\n");
        write("app.py", "print(1)");

        var json = init();

        assertThat(json.path("id").asText()).isEqualTo("my-shop-2-0");
        assertThat(json.path("build").asText()).isEqualTo(".");
        assertThat(json.path("port").asInt()).isEqualTo(80);
        assertThat(json.path("volumes").findValuesAsText("name"))
                .containsExactly("my-shop-2-0-data", "my-shop-2-0-data-2");
        assertThat(errors).contains("exposes the ports [443, 80]");
    }

    @Test
    void shouldGuessNoPort() throws IOException {
        write("Containerfile", "FROM a");

        var json = init();

        assertThat(json.has("port")).isFalse();
        assertThat(json.at("/build/dockerfile").asText()).isEqualTo("Containerfile");
        assertThat(errors).contains("names no port");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            Flask==3          | hello.py            | site = Flask(__name__)      | exec python -m flask --app hello:site run
            flask;gunicorn>2  | shop/__init__.py    | def create_app():; Flask()  | gunicorn --bind $MOORAGE_HOST_IP:$PORT 'shop:create_app()'
            flask;# gunicorn  | app.py              | app = flask.Flask('a')      | flask --app app:app run
            fastapi[standard] | src/api/main.py     | api: FastAPI = FastAPI()    | PYTHONPATH=src exec python -m uvicorn api.main:api --host
            streamlit         | view.py             | import streamlit as st      | streamlit run view.py --server.headless true
            aiohttp           | server.py           | os.environ.get('PORT')      | exec python server.py
            honcho            | Procfile            | worker: b;web: a -p $PORT   | a -p $PORT
            """)
    void shouldServeAWebApplication(String requirements, String file, String text, String command) throws IOException {
        write("requirements.txt", requirements.replace(';', '\n'));
        write("tests/app.py", "other = Flask(__name__)");
        write(".venv/app.py", "other = Flask(__name__)");
        write(file, text.replace(';', '\n'));

        var json = init();

        assertThat(json.path("command").asText()).contains(command);
        assertThat(json.path("kind").asText()).isEqualTo("service");
        assertThat(json.has("port")).isTrue();
        assertThat(json.at("/python/requirements").asText()).isEqualTo("requirements.txt");
        assertThat(errors).doesNotContain("needs the package");
    }

    @Test
    void shouldFindDjangoInTheRequirementsThatPowerShellWrites() throws IOException {
        Files.writeString(
                project.resolve("requirements.txt"), "\uFEFFDjango==5\r\ngunicorn\r\n", StandardCharsets.UTF_16LE);
        write("manage.py", "if __name__ == '__main__': pass");
        write("site/settings/__init__.py", "");
        write("site/wsgi.py", "");

        assertThat(init().path("command").asText()).endsWith(":$PORT site.wsgi:application");
    }

    @Test
    void shouldRunDjangoWithoutAWsgiServer() throws IOException {
        write("pyproject.toml", "[project]\ndependencies = [\"requests\", \"django>=5\"]");
        write("manage.py", "");

        assertThat(init().path("command").asText()).contains("manage.py runserver --noreload");
    }

    @Test
    void shouldNotTakeEveryManageScriptForDjango() throws IOException {
        write("requirements.txt", "flask\ndjango-like");
        write("manage.py", "");
        write("web.py", "app = Flask(__name__)");

        assertThat(init().path("command").asText()).contains("flask --app web:app");
    }

    @Test
    void shouldNameAMissingServer() throws IOException {
        write("uv.lock", "[[package]]\nname = \"fastapi\"");
        write("requirements.txt", "uvicorn");
        write("main.py", "app = FastAPI()");

        assertThat(init().at("/python/requirements").asText()).isEqualTo("uv.lock");
        assertThat(errors).contains("needs the package 'uvicorn'");
    }

    @Test
    void shouldRunAScriptWithItsOwnMetadataAsAJob() throws IOException {
        write("pyproject.toml", "[tool.ruff]");
        write("colors.py", "");
        write("report.py", "# /// script\n# dependencies = ['a']\n# ///\nif __name__ == '__main__': pass");

        var json = init();

        assertThat(json.path("kind").asText()).isEqualTo("job");
        assertThat(json.path("command").asText()).isEqualTo("exec python report.py");
        assertThat(json.at("/python/requirements").asText()).isEqualTo("report.py");
    }

    @Test
    void shouldSayThatAnotherInstallersPackagesAreMissing() throws IOException {
        write("Pipfile", "");
        write("tool/__main__.py", "");

        assertThat(init().path("command").asText()).isEqualTo("exec python3 -m tool");
        assertThat(errors).contains("'Pipfile' are not installed");
    }

    @Test
    void shouldKeepAnExistingDefinition() throws IOException {
        write("Dockerfile", "FROM a");
        write("moorage.yaml", "mine");

        assertThat(run().errors()).contains("exists already");
        assertThat(project.resolve("moorage.yaml")).hasContent("mine");
    }

    @ParameterizedTest
    @CsvSource({"README.md, no Dockerfile and no Python", "compose.yaml, moor run compose.yaml", "Dockerfile, no FROM"})
    void shouldWriteNothingWithoutAProgram(String file, String message) throws IOException {
        write(file, "text");

        var result = run();

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains(message);
        assertThat(project.resolve("moorage.yaml")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        ".python-version, 3.9, 3.9, ''",
        ".python-version, '# pinned\\n3.10\\r\\n', 3.10, ''",
        "runtime.txt, python-3.12.4, 3.12, asks for Python 3.12.4",
        ".tool-versions, 'ruby 3.3.0\\npython 3.13', 3.13, ''",
        ".python-version, pypy3.10, '', asks for Python pypy3.10"
    })
    void shouldUseOrNameTheProjectsPython(String file, String text, String version, String warning) throws IOException {
        write("main.py", "print(1)");
        write("requirements.txt", "six");
        write(file, text.translateEscapes());

        assertThat(init().at("/python/version").asText()).isEqualTo(version);
        assertThat(errors).contains(warning);
        assertThat(errors.contains("asks for")).isEqualTo(!warning.isEmpty());
    }

    @Test
    void shouldNameTheProcessesAndLocksThatItLeavesOut() throws IOException {
        write("main.py", "print(1)");
        write("pyproject.toml", "[project]");
        write("poetry.lock", "");
        write("Procfile", "release: ./migrate\nweb: ./serve\n");

        init();

        assertThat(errors)
                .contains("process 'release'", "versions in 'poetry.lock'")
                .doesNotContain("'web'");
    }

    private JsonNode init() throws IOException {
        var result = run();
        errors = result.errors();
        assertThat(result.exitCode()).as(errors).isZero();
        var text = Files.readString(project.resolve("moorage.yaml"));
        assertThat(result.output()).isEqualTo(text);
        return DefinitionFile.parse("moorage.yaml", text, warning -> {})
                .getFirst()
                .json();
    }

    private Terminal.Result run() {
        return new Terminal(home, Map.of()).run("init", "--project", project.toString());
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        Files.writeString(project.resolve(file), text);
    }
}
