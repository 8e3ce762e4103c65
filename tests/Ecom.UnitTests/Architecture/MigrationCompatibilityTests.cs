using System.Text.RegularExpressions;
using Ecom.Storage.Postgres;

namespace Ecom.UnitTests.Architecture;

/// <summary>
/// A new migration must let the previous release keep running. Only statements that are known to be safe pass without
/// an explanation. See docs/contribute/adding-a-feature.md#write-a-migration.
/// </summary>
public sealed class MigrationCompatibilityTests
{
    private const string Explained = "explained ";

    // The last migration of each project from before the rule. Never raise these numbers.
    private static readonly Dictionary<string, string> _exempt = new()
    {
        ["analytics"] = "011",
        ["console"] = "006",
        ["feature-store"] = "018",
        ["forecasting"] = "037",
        ["fraud"] = "025",
        ["ingestion"] = "142",
        ["profiling"] = "048",
        ["recommendation"] = "042",
        ["training"] = "006",
        ["Ecom.Storage"] = "014",
    };

    [Fact]
    [Trait("Category", "Slow")]
    public void New_migrations_let_the_previous_release_run() => Guard.Holds(FindViolations(Repository.Root));

    [Theory]
    [InlineData("create table t (id int not null); create unique index on t (id); insert into t values (1)")]
    [InlineData("alter table a add column b numeric(9, 2), add c text not null default 'x; drop, it'")]
    [InlineData("-- Don't drop table a;\nALTER TABLE a\n SET (fillfactor = 80, autovacuum_enabled = on);")]
    [InlineData("create index concurrently if not exists i on a (b);\ndrop index concurrently if exists j;")]
    [InlineData("create function f() returns void as $$ select 1; delete from a; $$ language sql")]
    [InlineData("-- Compatible: the previous release does not use it.\nalter table a drop column b")]
    public void A_safe_or_explained_statement_passes(string sql) => Assert.Empty(Check(sql));

    [Theory]
    [InlineData("drop table a")]
    [InlineData("alter table a add b int, drop c")]
    [InlineData("alter table a rename to b")]
    [InlineData("alter table a alter column b type bigint")]
    [InlineData("alter table a alter b set not null")]
    [InlineData("alter table a add column b int not null")]
    [InlineData("alter table a add column b uuid default gen_random_uuid()")]
    [InlineData("alter table a add constraint c check (b > 0)")]
    [InlineData("alter table starred add column b int")]
    [InlineData("alter table returned add column b int")]
    [InlineData("create index i on a (b)")]
    [InlineData("create index concurrently i on a (b)")]
    [InlineData("create unique index concurrently if not exists i on a (b)")]
    [InlineData("create table t ();\ncreate index concurrently if not exists i on a (b)")]
    [InlineData("create or replace view v as select 1")]
    [InlineData("update a set b = 1")]
    [InlineData("do $$ begin drop table a; end $$")]
    [InlineData("-- Compatible: it is unused.\ndrop table a;\ndrop table b")]
    public void A_statement_that_can_break_or_block_the_previous_release_is_caught(string sql) =>
        Assert.Single(Check(sql));

    private static string[] Check(string sql)
    {
        using var tree = new PlantedTree()
            .With("services/fraud/Migrations/001_old.sql", "drop table a")
            .With("services/fraud/Migrations/900_new.sql", sql)
            .With("services/fraud/Store.cs", """ "select * from starred"; "delete from returned returning *"; """);
        return [.. FindViolations(tree.Root)];
    }

    private static IEnumerable<string> FindViolations(string root) => FindViolations(root, ReadCode(root));

    private static IEnumerable<string> FindViolations(string root, ILookup<string, string> sources) =>
        from part in new[] { "services", "shared" }
        from file in Repository.FilesBelow(Path.Combine(root, part), "*.sql")
        let names = file.Split('/')
        where names is [_, "Migrations", _]
            && string.CompareOrdinal(names[2][..3], _exempt.GetValueOrDefault(names[0])) > 0
        let code = sources["shared"].Concat(sources[names[0]])
        from statement in FindUnsafe(File.ReadAllText(Path.Combine(root, part, file)), code)
        select $"{part}/{file}: \"{statement}\" can break or block the previous release. "
            + "See docs/contribute/adding-a-feature.md#write-a-migration.";

    // Returns the C# sources by the name of their service, or else by their top folder.
    private static ILookup<string, string> ReadCode(string root) => Repository.FilesBelow(root, "*.cs").ToLookup(
        file => file.Split('/') is ["services", var service, ..] ? service : file.Split('/')[0],
        file => File.ReadAllText(Path.Combine(root, file)));

    private static IEnumerable<string> FindUnsafe(string script, IEnumerable<string> code)
    {
        var bare = Regex.Replace(script, @"--[^\n]*|/\*[\s\S]*?\*/|'[^']*'|(\$\w*\$)[\s\S]*?\1", text =>
            Is(text.Value, @"^-- Compatible: \S") ? Explained : " ");
        var statements = Regex.Replace(bare, @"\s+", " ").ToLowerInvariant()
            .Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (Migrator.IsConcurrent(script))
        {
            // Without a transaction, every statement must be repeatable.
            return statements.Where(statement =>
                !Is(statement, $"^(create|drop|{Explained}(create|create unique|drop)) index concurrently if "));
        }

        var created = statements.Select(one => Capture(one, @"create (?:unlogged )?table (\w+) ")).ToHashSet();
        created.Remove("");
        return statements.Where(statement =>
            !Is(statement, $"^({Explained}|comment on |analyze |grant |call watch_tables)")
            && !Is(statement, "^create (unlogged table|table|view|sequence|type|function|procedure|statistics) ")
            && !created.Contains(Capture(statement, @"^(?:alter table|insert into|create .*? on) (\w+)"))
            && !IsSafeAlteration(statement, code));
    }

    private static bool IsSafeAlteration(string statement, IEnumerable<string> code) =>
        Capture(statement, @"^alter table (\w+) ") is { Length: > 0 } table
        && Regex.Split(Capture(statement, @"^alter table \w+ (.*)"), @", ?(?![^(]*\))").All(action =>
            Is(action, @"^((re)?set \(|alter (column )?\w+ set (statistics|storage|compression) )")
            || (IsOptionalColumn(action) && !code.Any(file => ReadsAllColumns(file, table))));

    private static bool IsOptionalColumn(string action) =>
        Is(action, "^add ") && (!Is(action, " not null") || Is(action, " default"))
        && !Is(action, @"\b(constraint|check|unique|primary|references|exclude|generated|\w*serial)\b")
        && !Is(action, @" default .*\b(?!now\()\w+\(");

    // A new column changes the result of such a query, which fails if it was prepared or fills a record.
    private static bool ReadsAllColumns(string code, string table) =>
        code.Contains(table, StringComparison.Ordinal) && Is(
            code,
            $@"select \*(,((?!\sfrom )[^;""])*?)?\s+from {table}\b|\b{table}\.\*"
            + $@"|(update|into|from) {table}\b[^;""]*returning \*");

    private static bool Is(string text, string pattern) => Regex.IsMatch(text, pattern);

    private static string Capture(string text, string pattern) => Regex.Match(text, pattern).Groups[1].Value;
}
