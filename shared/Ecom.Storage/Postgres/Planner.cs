namespace Ecom.Storage.Postgres;

/// <summary>SQL expressions that configure PostgreSQL's planner until the transaction or batch ends.</summary>
public static class Planner
{
    /// <summary>
    /// Makes prepared statements use one generic, index-based plan, even if the tables were small when it was planned.
    /// Use it for key lookups, where planning each call costs more than executing it.
    /// </summary>
    public const string OnePlan =
        "set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true)";

    /// <summary>Like <see cref="OnePlan"/>, and joins look up each row by its key instead of reading a table.</summary>
    public const string LookUps =
        $"{OnePlan}, set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true)";

    /// <summary>Ends <see cref="OnePlan"/> early.</summary>
    public const string UsualPlans =
        "set_config('plan_cache_mode', null, true), set_config('enable_seqscan', null, true)";
}
