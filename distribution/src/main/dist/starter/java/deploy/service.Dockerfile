FROM maven:3-eclipse-temurin-21 AS build
WORKDIR /app
COPY vendor vendor
COPY service service
RUN --mount=type=cache,target=/root/.m2 mvn --batch-mode --quiet --file service package -Dmaven.test.skip

FROM eclipse-temurin:21-jre-noble
COPY --from=build /app/service/target/service.jar /app/
USER nobody
HEALTHCHECK --interval=5s --start-period=2m CMD ["wget", "-qO-", "http://127.0.0.1:8080/actuator/health"]
CMD ["java", "-jar", "/app/service.jar"]
