using Ecom.Storage.Postgres;

namespace Ecom.UnitTests.Storage;

public sealed class SqlSpanTests
{
    [Theory]
    [InlineData("select * from cases c join alerts a using (id) for update skip locked", "SELECT cases, alerts")]
    [InlineData("insert into stock select * from unnest($1) on conflict (id) do update set n = 1", "INSERT stock")]
    [InlineData("with old as (delete from outbox returning *) update sent set n = 1", "DELETE outbox, UPDATE sent")]
    [InlineData("with top as (select extract(epoch from at) from orders) select * from top", "SELECT orders")]
    [InlineData("select 1 from spans cross join lateral (select a is distinct from b) x", "SELECT spans")]
    [InlineData("copy events (id) from stdin (format binary)", "COPY events")]
    [InlineData("select pg_advisory_xact_lock(hashtext('a'))", "SELECT pg_advisory_xact_lock")]
    [InlineData("set local jit = off", "SET")]
    public void A_span_is_named_after_its_operation_and_tables(string sql, string name) =>
        Assert.Equal(name, SqlSpans.Summarize(sql));
}
