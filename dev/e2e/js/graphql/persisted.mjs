// Apollo's persisted-query link must fall back to the query's text, with POST and with GET.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { ApolloClient, HttpLink, InMemoryCache, gql } from '@apollo/client';
import { PersistedQueryLink } from '@apollo/client/link/persisted-queries';

const sha256 = (text) => createHash('sha256').update(text).digest('hex');
for (const useGETForHashedQueries of [false, true]) {
  const http = new HttpLink({ uri: `http://${process.argv[2]}/graphql/shop` });
  const link = new PersistedQueryLink({ sha256, useGETForHashedQueries }).concat(http);
  const { data } = await new ApolloClient({ link, cache: new InMemoryCache() }).query({ query: gql`{ __typename }` });
  assert.deepEqual(data, { __typename: 'Query' });
}
