# An image with a study and gossipsim, for the Kubernetes and Compose files beside this one.
FROM node:22-slim
WORKDIR /study
COPY package.json package-lock.json ./
RUN npm ci
COPY . .
