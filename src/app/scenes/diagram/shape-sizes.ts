// The proportions of the shapes that layouts need to know. ui/diagram/shapes draws them.

/** A pod's width as a multiple of its height. */
export const POD_ASPECT = 100 / 56;

/** The height of the funnel below a Service, in px. */
export const FUNNEL_PX = 11;
