namespace Ecom.ServiceDefaults.Storage;

/// <summary>SQL expressions that tell PostgreSQL how to plan, until the transaction or batch ends.</summary>
public static class Planner
{
    /// <summary>
    /// Prepared statements use one plan for all parameters, by indexes, however small the tables were when it was made.
    /// For statements that find rows by their keys, where planning each call costs more than the work.
    /// </summary>
    public const string OnePlan =
        "set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true)";

    /// <summary>Ends <see cref="OnePlan"/> early.</summary>
    public const string UsualPlans =
        "set_config('plan_cache_mode', null, true), set_config('enable_seqscan', null, true)";
}
