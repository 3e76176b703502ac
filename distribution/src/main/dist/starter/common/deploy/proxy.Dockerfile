FROM node:24-slim AS page
WORKDIR /app
COPY package*.json ./
COPY vendor vendor
RUN npm install --no-audit --no-fund
COPY . .
RUN npm run build

FROM caddy:2
COPY deploy/Caddyfile /etc/caddy/Caddyfile
COPY --from=page /app/web/dist /srv
